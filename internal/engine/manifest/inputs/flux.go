package inputs

import (
	"context"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// FluxSource is a source that Flux's source-controller has fetched (sources.md). It can
// only be read after [Reader.connected].
type FluxSource struct {
	Kind, Namespace, Name string

	access    *session.Access
	cache     *source.Cache
	component component.Identity
	// readyTimeout is how long the object may take to become ready. It is zero except in an apply.
	readyTimeout time.Duration
	// pin is the revision to load; empty until [FluxSource.At] has fixed one.
	pin source.Pin
}

// FluxKinds are the kinds of Flux sources that have files.
var FluxKinds = []string{"Bucket", "GitRepository", fluxChart, "OCIRepository"}

// Reference returns the name of the object, whose content can change.
func (f FluxSource) Reference() source.Reference {
	return source.Reference{Name: f.id().String(), Loose: true}
}

// Resolve returns the current revision of the source. The error is a [*fault.MissingInputError] if
// the object does not exist or is not ready.
func (f FluxSource) Resolve(ctx context.Context) (source.Pin, error) {
	live, served, err := f.read(ctx)
	if err == nil && f.readyTimeout > 0 {
		// This is an apply, whose run may just have created the object.
		live, err = f.await(ctx, live, served)
	}
	if err != nil {
		return source.Pin{}, err
	}

	if result := fluxStatus(live); result.State != status.Ready {
		return source.Pin{}, f.missingError("is not ready: %s.", strings.TrimSuffix(result.Message, "."))
	}
	artifact, err := f.artifactIn(live)
	return source.Pin{Reference: f.Reference().Name, Revision: artifact.revision, Digest: artifact.digest}, err
}

// At returns the source at a revision.
func (f FluxSource) At(pin source.Pin) source.Source {
	f.pin = pin
	return f
}

// Load fetches the files of the revision that [Reader.Pin] has fixed.
func (f FluxSource) Load(ctx context.Context) (*source.Artifact, error) {
	return source.FluxArtifact{
		Object:   f.id().String(),
		Revision: f.pin.Revision,
		Digest:   f.pin.Digest,
		Chart:    f.Kind == fluxChart,
		Cache:    f.cache,
		Locate:   f.locate,
	}.Load(ctx)
}

// connected gives a Flux source the access to the cluster that it needs. Other sources stay as they are.
// readyTimeout is how long to wait for the object; zero for not at all.
func (r *Reader) connected(
	from source.Source, component component.Identity, readyTimeout time.Duration,
) source.Source {
	if flux, ok := from.(FluxSource); ok {
		flux.access = r.Access.AsProvider()
		flux.cache = r.Cache
		flux.component = component
		flux.readyTimeout = readyTimeout
		return flux
	}
	return from
}

// locate returns where the files of the revision are. Flux deletes previous revisions soon, but keeps
// the latest one even if the object is no longer ready.
func (f FluxSource) locate(ctx context.Context) (source.FluxPlace, error) {
	live, _, err := f.read(ctx)
	if err != nil {
		return source.FluxPlace{}, err
	}
	artifact, err := f.artifactIn(live)
	if err != nil {
		return source.FluxPlace{}, err
	}
	if artifact.digest != f.pin.Digest {
		return source.FluxPlace{}, fmt.Errorf("the source has changed from %s to %s in the meantime, and Flux does not keep old "+
			"revisions. Run terraform plan again", f.pin.Revision, artifact.revision)
	}

	place := source.FluxPlace{URL: artifact.url}
	if service, ok := cluster.ServiceOf(artifact.url); ok {
		// Flux's URL names a Service, which is usually out of reach from here. The API server can proxy the download.
		place.Through = func(ctx context.Context, limit int64) ([]byte, error) {
			return f.access.Cluster.FromService(ctx, service, limit)
		}
	}
	return place, nil
}

// read returns the live object and its type. What the run may still bring about, such as the cluster, Flux, a
// permission or the object itself, is reported as a missing input.
func (f FluxSource) read(ctx context.Context) (*unstructured.Unstructured, object.Type, error) {
	if f.access == nil || f.access.Cluster == nil {
		return nil, object.Type{}, f.missingError("cannot be read before the cluster is known.")
	}

	served, err := f.servedType(ctx)
	if err != nil && cluster.ReasonOf(err) == cluster.NotServed {
		return nil, served, f.missingError("cannot be read: %s. Install Flux's source-controller, or add the resource that installs it to "+
			"depends_on.", err)
	}
	if err != nil {
		return nil, served, f.access.ConnectionError(err)
	}

	live, err := f.access.Get(ctx, served, f.id())
	switch {
	case err != nil && cluster.ReasonOf(err) == cluster.Forbidden:
		return nil, served, f.missingError("cannot be read: %s", f.access.ServerText(f.id(), err))
	case err == nil && live == nil:
		return nil, served, f.missingError("does not exist. Create it, or add the resource that creates it to depends_on.")
	}
	return live, served, err
}

// servedType returns the type of the object in any version. During an apply it looks twice, because the
// run may just have installed Flux.
func (f FluxSource) servedType(ctx context.Context) (object.Type, error) {
	kind := schema.GroupVersionKind{Group: fluxGroup, Version: "v1", Kind: f.Kind}
	served, err := f.access.Cluster.Catalog.AnyTypeFor(ctx, kind)
	if err != nil && cluster.ReasonOf(err) == cluster.NotServed && f.readyTimeout > 0 {
		f.access.Cluster.Catalog.ForgetTypes(ctx)
		return f.access.Cluster.Catalog.AnyTypeFor(ctx, kind)
	}
	return served, err
}

// await returns the object when its controller has finished with it, or when readyTimeout is over. The caller finds
// out whether it is ready.
func (f FluxSource) await(
	ctx context.Context, live *unstructured.Unstructured, served object.Type,
) (*unstructured.Unstructured, error) {
	if fluxStatus(live).State != status.InProgress {
		return live, nil
	}

	waitCtx, cancel := context.WithTimeout(ctx, f.readyTimeout)
	defer cancel()
	f.access.Sink(f.component).Emit(waitCtx, progress.Waiting("for its source %s", f.id()))

	// The watch only has metadata, so the object is read again at each change.
	var problem error
	err := f.access.Cluster.AwaitMetadata(waitCtx, served, f.Namespace, "", func([]metav1.PartialObjectMetadata) bool {
		// This uses ctx instead of waitCtx, because the last call comes after the timeout.
		live, _, problem = f.read(ctx)
		return problem != nil || fluxStatus(live).State != status.InProgress
	})

	// Only an interruption and an expired login are errors of the wait. A timeout is not.
	if ctx.Err() != nil {
		return nil, fault.Interrupted(ctx)
	}
	if cluster.IsLoggedOut(err) {
		return nil, f.access.ConnectionError(err)
	}
	return live, problem
}

// fluxStatus returns the readiness of a Flux source: its controller must have seen the current
// generation and report Ready.
func fluxStatus(live *unstructured.Unstructured) status.Result {
	return status.Of(live, status.Hints{HasObservedGeneration: true, HasReadyCondition: true})
}

// fluxArtifact is the field status.artifact of a source.
type fluxArtifact struct{ url, digest, revision string }

// artifactIn returns what the controller has fetched.
func (f FluxSource) artifactIn(live *unstructured.Unstructured) (fluxArtifact, error) {
	text := func(field string) string {
		value, _, _ := unstructured.NestedString(live.Object, "status", "artifact", field)
		return value
	}
	artifact := fluxArtifact{url: text("url"), digest: text("digest"), revision: text("revision")}
	if artifact.url == "" || artifact.digest == "" {
		return artifact, f.missingError("has no artifact with a URL and a digest in its status.")
	}
	return artifact, nil
}

func (f FluxSource) id() object.ID {
	return object.ID{Group: fluxGroup, Kind: f.Kind, Namespace: f.Namespace, Name: f.Name}
}

// missingError returns the error for a Flux source that cannot be used yet. format continues a sentence that begins
// with the object's name.
func (f FluxSource) missingError(format string, args ...any) error {
	return &fault.MissingInputError{
		Field: fluxField,
		What:  fmt.Sprintf("%s, referenced by %s, "+format, append([]any{f.id(), fluxField}, args...)...),
	}
}

const (
	// fluxField is the attribute that names a source of Flux.
	fluxField = "source.flux"
	fluxGroup = "source.toolkit.fluxcd.io"
	fluxChart = "HelmChart"
)
