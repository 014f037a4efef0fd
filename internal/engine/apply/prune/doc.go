// Package prune deletes objects of a component: those that have left the manifests, and all of them
// when the component is deleted.
//
// A [Remover] deletes the objects in [Stages], and waits until each stage is gone.
//
// A deletion requires the version that was read, not only the UID. Otherwise, a component could delete an object
// that another one has adopted in the meantime.
//
// # Objects that running pods need
//
// The plan keeps ConfigMaps and Secrets if pods can outlive the apply. That happens with wait = "Applied",
// and with workloads that are paused, have a partition or a "terraform-provider-component/ready-when", or
// replace pods only on request.
//
// The apply also asks the pods that descend from the remaining objects. It keeps each ConfigMap, Secret,
// ServiceAccount and PVC that an unfinished pod names, unless a new pod template names it. An unfinished Job
// counts like a pod. If the owners of such a pod cannot be listed, the pod counts. The apply warns, and the entry
// appears with the next refresh.
//
// Each refresh asks pods and pod templates again. Without permission to list pods, it considers templates,
// and workloads with pods of a former revision.
//
// # Requests and waits
//
// An object that somebody recreates counts as gone. Workloads are deleted with foreground propagation if their
// pods must be gone first: before later stages other than the classes of their wave, or to leave a volume.
// All other requests use background propagation, including that of [FinishForeground].
//
// After a timeout, the next run waits again for the objects that a deleted custom resource owned directly.
//
// # Where to look
//
//   - Which objects are orphaned because no plan has announced the loss of their data? kept_data.go reports them.
//   - What gets the label of a former owner? left.go, unless users.go finds it in use. unlabel.go removes that label.
//   - What gets that label later? borrowed.go.
//   - Does Helm get the fields of objects that stay? hand_back.go.
//   - Which objects wait for finalizers? finalizers.go.
package prune
