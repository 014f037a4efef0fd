package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
)

// database contains the fields of a Database that the operator reads.
type database struct {
	Metadata struct {
		Namespace, Name, UID, DeletionTimestamp string
		Generation                              int
		Finalizers                              []string
	}
	Spec struct {
		Capacity     int
		StorageClass string
	}
	Status struct {
		ObservedGeneration int
		Operator           string
	}
}

// operator looks after the Databases of all namespaces. It uses the stored version v1, which needs no conversion.
type operator struct {
	*client
	group, version string
}

func (o operator) reconcileAll() error {
	answer, err := o.send(http.MethodGet, "/apis/"+o.group+"/v1/databases", "")
	if err != nil {
		return err
	}
	var list struct{ Items []database }
	if err := json.Unmarshal(answer, &list); err != nil {
		return err
	}
	for _, db := range list.Items {
		err = errors.Join(err, o.reconcile(db))
	}
	return err
}

// reconcile gives a Database its finalizer and its objects, and then reports it as ready.
func (o operator) reconcile(db database) error {
	if db.Metadata.DeletionTimestamp != "" {
		return o.setFinalizers(db, "")
	}
	if len(db.Metadata.Finalizers) == 0 {
		if err := o.setFinalizers(db, o.group+"/shut-down"); err != nil {
			return err
		}
	}
	if err := o.issueCertificate(db); err != nil {
		return err
	}
	if db.Status.ObservedGeneration == db.Metadata.Generation && db.Status.Operator == o.version {
		return nil
	}
	if err := o.createOwned(db); err != nil {
		return err
	}
	return o.apply(o.pathOf(db)+"/status", `{apiVersion: %s/v1, kind: Database, metadata: {name: %q},
  status: {operator: %q, observedGeneration: %d, conditions: [{type: Ready, status: "True"}]}}`,
		o.group, db.Metadata.Name, o.version, db.Metadata.Generation)
}

// setFinalizers sends the UID, so that it cannot bring back a Database that is gone.
func (o operator) setFinalizers(db database, finalizers string) error {
	return o.apply(o.pathOf(db), `{apiVersion: %s/v1, kind: Database, metadata: {name: %q, uid: %q, finalizers: [%s]}}`,
		o.group, db.Metadata.Name, db.Metadata.UID, finalizers)
}

// issueCertificate behaves like cert-manager. Its Secret has no owner, returns if somebody deletes it, and
// outlives the Database.
func (o operator) issueCertificate(db database) error {
	name := db.Metadata.Name + "-tls"
	return o.apply(corePath(db, "secrets", name), `{apiVersion: v1, kind: Secret, metadata: {name: %q}, data: {tls.crt: Y2VydA==}}`, name)
}

// createOwned creates what Kubernetes deletes with a Database: its login and, with a storage class, its PVC.
func (o operator) createOwned(db database) error {
	name := db.Metadata.Name
	owner := fmt.Sprintf(`ownerReferences: [{apiVersion: %s/v1, kind: Database, name: %q, uid: %q, controller: true}]`, o.group, name, db.Metadata.UID)
	err := o.apply(corePath(db, "secrets", name+"-login"),
		`{apiVersion: v1, kind: Secret, metadata: {name: %s-login, %s}, stringData: {DATABASE: %[1]q}}`, name, owner)
	if err != nil || db.Spec.StorageClass == "" {
		return err
	}
	return o.apply(corePath(db, "persistentvolumeclaims", name+"-data"), `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s-data, %s},
  spec: {storageClassName: %q, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}`, name, owner, db.Spec.StorageClass)
}

func (o operator) pathOf(db database) string {
	return fmt.Sprintf("/apis/%s/v1/namespaces/%s/databases/%s", o.group, db.Metadata.Namespace, db.Metadata.Name)
}

func corePath(db database, resource, name string) string {
	return fmt.Sprintf("/api/v1/namespaces/%s/%s/%s", db.Metadata.Namespace, resource, name)
}
