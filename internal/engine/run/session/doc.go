// Package session connects the components of one run with their cluster ([Access]) and with each
// other ([Peers]). It decides nothing about objects.
//
// A service account only handles the objects of a component. The provider's own user ([Access.AsProvider])
// handles the record and its namespace, events, dependencies, and the checks of the safeguards. So the account
// needs permissions for its own objects only. If it has no permission to read an object at plan, the dry run
// tests the object.
package session
