package acceptance

import (
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"regexp"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// These checks know nothing of the provider's rules. As in every story, the judge also compares each plan with its
// apply, and a PVC may only be deleted if the plan has named it.

var crashOrInconsistency = regexp.MustCompile(`Plugin did not respond|plugin crashed|Provider produced|goroutine \d+`)

func (h *mishapHistory) expectNoCrash(said string) {
	if found := crashOrInconsistency.FindString(said); found != "" {
		h.Fatalf("Terraform reports %q:\n%s", found, said)
	}
}

func (h *mishapHistory) expectNoPassword(said string) {
	for _, password := range []string{h.volume.password, h.livePassword()} {
		if password != "" && (strings.Contains(said, password) || strings.Contains(said, string(h.decoded(password)))) {
			h.Fatalf("the password is printed:\n%s", said)
		}
	}
}

// volumeData is what the database has stored in its volume.
type volumeData struct {
	claim types.UID
	// password is the first that the Secret has had beside this PVC, in base64.
	password string
	// isGivenUp says that the user has approved a plan that warned of losing the password, and its Secret is gone.
	isGivenUp bool
	// destroyHasWarned says that the plan of a destroy has warned of that. A destroy that finishes it need not repeat that.
	destroyHasWarned bool
}

// checkPassword fails if an apply has given the volume another password. before is the one that the Secret had.
func (h *mishapHistory) checkPassword(r userRun, before, plan string) {
	var claim types.UID
	if found := h.find(mishapClaim); found != nil {
		claim = found.GetUID()
	}
	now := h.livePassword()
	hasWarned := slices.ContainsFunc(warningsIn(plan), func(d diagnostic) bool { return d.says("password") })
	if r.destroys {
		hasWarned = hasWarned || h.volume.destroyHasWarned
		h.volume.destroyHasWarned = hasWarned
	}

	switch {
	case now == "" && h.find(mishapLogin) != nil:
		h.Fatalf("the Secret has lost its data:\n%s", plan)
	case claim == "":
		h.volume = volumeData{}
	case claim != h.volume.claim, h.volume.password == "":
		h.volume = volumeData{claim: claim, password: now}
	case now == h.volume.password:
		h.volume.isGivenUp = false
	case now == "":
		h.volume.isGivenUp = h.volume.isGivenUp || hasWarned
	case before == "" && (hasWarned || h.volume.isGivenUp):
		h.volume = volumeData{claim: claim, password: now}
	default:
		h.Fatalf("the PVC stays, but the Secret has a new password:\n%s", plan)
	}
}

// find returns an object; nil if it does not exist, or is being deleted.
func (h *mishapHistory) find(id string) *unstructured.Unstructured {
	resource, name := h.resource(id)
	object, err := resource.Get(h.ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	h.succeeds(err)
	if object.GetDeletionTimestamp() != nil {
		return nil
	}
	return object
}

// livePassword returns the password in the Secret, in base64; empty if there is none.
func (h *mishapHistory) livePassword() string {
	login := h.find(mishapLogin)
	if login == nil {
		return ""
	}
	password, _, _ := unstructured.NestedString(login.Object, "data", "password")
	return password
}

func (h *mishapHistory) decoded(text string) []byte {
	plain, err := base64.StdEncoding.DecodeString(text)
	h.succeeds(err)
	return plain
}

func (h *mishapHistory) awaitDatabase() {
	h.eventually("the database is ready", func() bool { return h.field(mishapDatabase, "status", "readyReplicas") == int64(1) })
}

// expectRunning fails unless both components are as configured, and the webhook's CA has signed the certificate.
func (h *mishapHistory) expectRunning() {
	for _, id := range []string{mishapLogin, mishapCertificate, mishapWebhook, mishapDatabase, mishapClient} {
		if h.find(id) == nil {
			h.Fatalf("%s does not exist", h.place(id))
		}
	}

	h.awaitDatabase()
	image := firstContainer(h.story, h.get(mishapDatabase).Object)["image"]
	if want := fmt.Sprint("registry.example/db:", h.config.version); image != want {
		h.Fatalf("the database has the image %s, want %s", image, want)
	}

	webhook := h.field(mishapWebhook, "webhooks").([]any)[0].(map[string]any)
	bundle, _, _ := unstructured.NestedString(webhook, "clientConfig", "caBundle")
	server, _ := h.field(mishapCertificate, "data", "tls.crt").(string)
	if err := h.certificate(server).CheckSignatureFrom(h.certificate(bundle)); err != nil {
		h.Fatalf("the webhook's CA has not signed the certificate: %v", err)
	}
}

func (h *mishapHistory) certificate(encoded string) *x509.Certificate {
	block, _ := pem.Decode(h.decoded(encoded))
	if block == nil {
		h.Fatalf("%q is no certificate", encoded)
	}
	certificate, err := x509.ParseCertificate(block.Bytes)
	h.succeeds(err)
	return certificate
}

// expectNothingUnannounced fails for each object that has outlived a destroy, unless one of its warnings names it.
func (h *mishapHistory) expectNothingUnannounced(warned []diagnostic) {
	left := []string{mishapWebhook, mishapClient, "Secret/NAMESPACE-client/component.client"}
	for _, kind := range []string{"Secret", "ServiceAccount", "PersistentVolumeClaim", "StatefulSet.apps", "Job.batch"} {
		resource, _ := h.resource(kind + "/NAMESPACE/x")
		list, err := resource.List(h.ctx, metav1.ListOptions{})
		h.succeeds(err)
		for _, item := range list.Items {
			left = append(left, strings.Replace(live.ID(&item), h.namespace, "NAMESPACE", 1))
		}
	}

	// Every user of Helm and Kubernetes expects these to stay.
	stays := map[string]bool{
		"ServiceAccount/NAMESPACE/default": true,
		mishapLogin:                        h.details.keepsLogin,
		mishapClaim:                        h.details.storage == "template",
	}
	for _, id := range left {
		isNamed := slices.ContainsFunc(warned, func(d diagnostic) bool { return d.says(h.place(id)) })
		if !stays[id] && !isNamed && h.find(id) != nil {
			h.Errorf("the destroy leaves %s, and has not said so", h.place(id))
		}
	}
}
