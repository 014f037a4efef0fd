// Package leave decides what happens to each object that leaves its component. It has no connection.
package leave
