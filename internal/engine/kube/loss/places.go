package loss

import (
	"path"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Place is where a container sees a volume.
type Place struct {
	// Path is the mountPath, or the devicePath of a block volume.
	Path string
	// Folder is the subPath or the subPathExpr, with a leading slash. It is "/" for the whole volume.
	Folder string
}

// Places has one entry for each mount of each container.
type Places []Place

// StoragePlaces returns where the containers of a workload have any volume that can hold their data. A ConfigMap or a
// Secret cannot.
func StoragePlaces(id object.ID, content map[string]any) (places Places) {
	template, _ := object.PodTemplateAt(id.GroupKind())
	pod, _ := jsonvalue.ValueAt(content, template+"/spec")

	add := func(volume any) {
		name, _ := volume.(string)
		places = append(places, placesOf(pod, name)...)
	}
	jsonvalue.EachMap(jsonvalue.At(content, "spec", "volumeClaimTemplates"), func(pvc map[string]any) {
		add(jsonvalue.At(pvc, "metadata", "name"))
	})
	jsonvalue.EachMap(jsonvalue.At(pod, "volumes"), func(volume map[string]any) {
		has := func(source string) bool { return volume[source] != nil }
		if !slices.ContainsFunc([]string{"configMap", "secret", "projected", "downwardAPI", "image"}, has) {
			add(volume["name"])
		}
	})
	return places
}

// placesOf returns the places of a volume in the spec of a pod. An init container that ends has none, because it only
// prepares the volume, for example with chown.
func placesOf(pod any, volume string) (places Places) {
	add := func(mount map[string]any) {
		if mount["name"] != volume {
			return
		}
		text := func(key string) string {
			value, _ := mount[key].(string)
			return value
		}
		// A mount has at most one key of each pair.
		places = append(places, Place{
			Path:   path.Join("/", text("mountPath"), text("devicePath")),
			Folder: path.Join("/", text("subPath"), text("subPathExpr")),
		})
	}

	for _, list := range []string{"initContainers", "containers"} {
		jsonvalue.EachMap(jsonvalue.At(pod, list), func(container map[string]any) {
			if list == "containers" || container["restartPolicy"] == "Always" {
				jsonvalue.EachMap(container["volumeMounts"], add)
				jsonvalue.EachMap(container["volumeDevices"], add)
			}
		})
	}
	return places
}

// SharePath reports whether both lists have a place with the same path.
func (all Places) SharePath(others Places) bool {
	return slices.ContainsFunc(all, func(place Place) bool {
		return slices.ContainsFunc(others, func(other Place) bool { return other.Path == place.Path })
	})
}

// LoseFolder reports whether a container gets another folder of a volume at the same path, given the places of that
// volume after a change. That loses nothing if the former folder gets a new place, too. A place that does not change is
// no help, because it belongs to another container, such as a backup.
func (all Places) LoseFolder(after Places) bool {
	added := after.without(all)
	return slices.ContainsFunc(all.without(after), func(gone Place) bool {
		isMoved := slices.ContainsFunc(added, func(place Place) bool { return place.Folder == gone.Folder })
		return !isMoved && added.SharePath(Places{gone})
	})
}

// without removes one equal place for each of the others.
func (all Places) without(others Places) Places {
	rest := slices.Clone(all)
	for _, other := range others {
		if i := slices.Index(rest, other); i >= 0 {
			rest = slices.Delete(rest, i, i+1)
		}
	}
	return rest
}
