package component

import (
	"crypto/sha256"
	"encoding/base32"
	"strings"
)

// Owner identifies a component on its objects (moving-to-component.md).
type Owner struct {
	// ID is the value of the annotation, Hash that of the label.
	ID, Hash string
	// HasFormerLabels means that some of its objects may still have the ownership labels of record format 1.
	HasFormerLabels bool
	// CopiedFrom is the ID of the original if the component is a restored copy in another namespace. The copied
	// objects still name that owner. It is empty if the original has objects in this namespace itself.
	CopiedFrom string
}

// NewOwner returns the owner for a component.
func NewOwner(clusterID, namespace, name string) Owner {
	return OwnerWithID(ownerPrefix + clusterID + "/" + namespace + "/" + name)
}

// OwnerWithID returns the owner that a record or an annotation names.
func OwnerWithID(id string) Owner { return Owner{ID: id, Hash: ownerHash(id)} }

// ownerPrefix begins every owner id of this provider.
const ownerPrefix = "terraform-provider-component/"

// ownerHash returns the value of the owner label. The ID itself is too long for a label, and has slashes.
func ownerHash(id string) string {
	sum := sha256.Sum256([]byte(id))
	return strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(sum[:]))
}

// LiveOwner is what the ownership labels of a live object say about its owner.
type LiveOwner struct {
	// Hash is the value of the label; empty if the object has no owner.
	Hash string
	// ID is the value of the annotation, which objects of other tools may lack.
	ID string
	// Controller is the object that controls this one, such as "Deployment.apps web"; empty if
	// there is none.
	Controller string
}

// String returns the name of the owner for a message, such as "component infra/base
// (terraform-provider-component)".
func (o LiveOwner) String() string {
	rest, ours := strings.CutPrefix(o.ID, ownerPrefix)
	switch {
	case o.Controller != "":
		// An owner reference takes precedence over the ownership label.
		return "the controller of " + o.Controller
	case o.ID == "", ours && o.Hash != ownerHash(o.ID):
		// The annotation is missing, or names another component than the label, which is what counts.
		return "another owner (label value " + o.Hash + ")"
	case ours:
		// rest is CLUSTER/NAMESPACE/NAME.
		_, name, _ := strings.Cut(rest, "/")
		return "component " + name + " (terraform-provider-component)"
	default:
		return o.ID
	}
}

// Describe returns whom the object belongs to, as a part of a sentence.
func (o LiveOwner) Describe() string {
	if o.Hash == "" && o.Controller == "" {
		return "it has no owner"
	}
	return "it is owned by " + o.String()
}

// ParseID returns the cluster ID, the namespace and the name of the owner. ok is false if the owner is
// not a component of this provider.
func (o LiveOwner) ParseID() (clusterID, namespace, name string, ok bool) {
	rest, found := strings.CutPrefix(o.ID, ownerPrefix)
	parts := strings.Split(rest, "/")
	if !found || len(parts) != 3 {
		return "", "", "", false
	}
	return parts[0], parts[1], parts[2], true
}

// Ownership says who owns an object.
type Ownership string

// The kinds of ownership.
const (
	Absent  Ownership = "absent"
	Ours    Ownership = "ours"
	Unowned Ownership = "no owner"
	Foreign Ownership = "another owner"
)
