package sandbox

import (
	"bufio"
	"context"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"reflect"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"sync"
	"time"
	_ "time/tzdata" // files of the machine cannot be read

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sensitive"
	"github.com/kubewave/terraform-provider-component/internal/linux"
)

// init turns this process into one that renders, if it was started for that. This happens before
// main, so that it works in every program that imports the package.
func init() {
	memory, err := strconv.ParseInt(os.Getenv(memoryVariable), 10, 64)
	if err != nil {
		return
	}
	output := os.Stdout
	confine(memory)
	// The main goroutine is bound to its thread while packages are initialised.
	go serve(os.Stdin, output, uint64(memory))
	select {}
}

// confine removes the access that a rendering does not need.
func confine(memory int64) {
	os.Clearenv()
	time.Local = time.UTC
	log.SetOutput(io.Discard)
	if nowhere, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0); err == nil {
		os.Stdout = nowhere
		os.Stderr = nowhere
	}
	http.DefaultTransport = refusing{}
	http.DefaultClient.Transport = refusing{}
	net.DefaultResolver = &net.Resolver{
		PreferGo: true,
		Dial:     func(context.Context, string, string) (net.Conn, error) { return nil, errOffline },
	}
	debug.SetGCPercent(200)
	debug.SetMemoryLimit(memory / 8 * 7)
	if linux.IsAvailable() {
		refuseSystemCalls()
	}
}

var errOffline = errors.New("sources cannot use the network while they are rendered")

// refusing is an HTTP transport that sends nothing.
type refusing struct{}

func (refusing) RoundTrip(*http.Request) (*http.Response, error) { return nil, errOffline }

// memoryPace is how often [watchMemory] looks.
const memoryPace = 10 * time.Millisecond

// watchMemory ends the process when it uses too much memory, while the returned ticker runs. The
// limits of operating systems differ, and include memory that Go has only reserved.
func watchMemory(most uint64) *time.Ticker {
	watch := time.NewTicker(memoryPace)
	go func() {
		used := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
		for range watch.C {
			metrics.Read(used)
			total := used[0].Value.Uint64()
			released := used[1].Value.Uint64()
			if total-released > most {
				os.Exit(exitMemory)
			}
		}
	}()
	return watch
}

// restTime is how long a process is idle before it returns its garbage to the system. Go would keep that for
// minutes, but during a rollout, the provider needs the memory.
const restTime = time.Second

// server renders for the process that has started this one.
type server struct {
	output io.Writer
	// answers receives the results of calls. calling is locked until the result of a call arrives.
	answers  chan []byte
	calling  sync.Mutex
	decoder  decoder
	renderer sensitive.Renderer
	// keepBelow is the size of the heap from which the renderer is replaced by an empty one.
	keepBelow uint64
	// memory runs during a rendering.
	memory *time.Ticker
}

// serve handles messages. It ends the process when its input ends, even during a rendering, because
// nobody waits for the result any more.
func serve(input io.Reader, output io.Writer, memory uint64) {
	s := &server{output: output, answers: make(chan []byte), memory: watchMemory(memory), keepBelow: memory / 16}
	s.memory.Stop()
	work := make(chan []byte)
	go func() {
		rest := time.AfterFunc(restTime, debug.FreeOSMemory)
		for text := range work {
			rest.Stop()
			s.render(text)
			rest.Reset(restTime)
		}
	}()
	buffered := bufio.NewReaderSize(input, 64<<10)
	for {
		kind, text, err := read(buffered, 1<<40)
		switch {
		case err != nil:
			os.Exit(0)
		case kind == aCall:
			s.answers <- text
		default:
			work <- text
		}
	}
}

// render renders one source and sends the result.
func (s *server) render(text []byte) {
	s.memory.Reset(memoryPace)
	defer s.memory.Stop()
	s.decoder = decoder{text: text, known: s.decoder.known, call: s.call}
	var in Input
	if err := s.decoder.decode(reflect.ValueOf(&in).Elem()); err != nil {
		os.Exit(1)
	}
	if in.PostBuild != nil {
		in.Post = in.PostBuild.apply
	}
	out, err := s.renderer.Render(context.Background(), in.Input) //nolint:forbidigo // the process is killed when the caller's context ends
	result := &encoder{}
	if failed := result.encode(reflect.ValueOf(&out).Elem(), reflect.ValueOf(&err).Elem()); failed != nil {
		out = nil
		err = failed
		result = &encoder{}
		_ = result.encode(reflect.ValueOf(&out).Elem(), reflect.ValueOf(&err).Elem())
	}
	s.send(aRendering, result.text)
	// What the renderer keeps must not bring the next source to the limit.
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	if live[0].Value.Uint64() >= s.keepBelow {
		s.renderer = sensitive.Renderer{}
	}
}

func (s *server) send(kind byte, text []byte) {
	if err := write(s.output, kind, text); err != nil {
		os.Exit(0)
	}
}

// call calls a function of the other process.
func (s *server) call(number uint64, function reflect.Type, arguments []reflect.Value) []reflect.Value {
	s.calling.Lock()
	defer s.calling.Unlock()
	call := &encoder{}
	call.number(number)
	results := make([]reflect.Value, function.NumOut())
	for i := range results {
		results[i] = reflect.New(function.Out(i)).Elem()
	}
	err := call.encode(arguments...)
	if err == nil {
		s.send(aCall, call.text)
		err = (&decoder{text: <-s.answers}).decode(results...)
	}
	last := len(results) - 1
	returnsError := last >= 0 && function.Out(last) == errorType
	if err != nil && returnsError {
		results[last].Set(reflect.ValueOf(err))
	}
	return results
}
