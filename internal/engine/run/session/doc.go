// Package session connects the components of one run with their cluster ([Access]) and with each
// other ([Peers]). It decides nothing about objects.
package session
