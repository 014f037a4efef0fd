package acceptance

import (
	"bufio"
	"crypto/tls"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
)

// startWithAndWithoutTLS returns a TLS server whose URL also answers plain HTTP. On loopback, the Helm
// provider 2.17 pulls from a registry only without TLS.
func startWithAndWithoutTLS(t *testing.T, handler http.Handler) *httptest.Server {
	secure := httptest.NewTLSServer(handler)
	t.Cleanup(secure.Close)
	both := httptest.NewUnstartedServer(handler)
	both.Listener = optionalTLS{both.Listener, secure.TLS}
	both.Start()
	t.Cleanup(both.Close)
	secure.URL = strings.Replace(both.URL, "http:", "https:", 1)
	return secure
}

// optionalTLS uses TLS for those clients that begin with a handshake.
type optionalTLS struct {
	net.Listener
	config *tls.Config
}

func (l optionalTLS) Accept() (net.Conn, error) {
	const handshake = 0x16
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &lazyConn{conn, sync.OnceValue(func() net.Conn {
		plain := bufferedConn{conn, bufio.NewReader(conn)}
		if first, err := plain.reader.Peek(1); err == nil && first[0] == handshake {
			return tls.Server(plain, l.config)
		}
		return plain
	})}, nil
}

// A lazyConn chooses its protocol at its first use, so that a silent client does not block Accept.
type lazyConn struct {
	net.Conn
	chosen func() net.Conn
}

func (c lazyConn) Read(p []byte) (int, error)  { return c.chosen().Read(p) }
func (c lazyConn) Write(p []byte) (int, error) { return c.chosen().Write(p) }

type bufferedConn struct {
	net.Conn
	reader *bufio.Reader
}

func (c bufferedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }
