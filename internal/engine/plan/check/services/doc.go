// Package services finds the Services that an apply interrupts. They lose their pods ([DroppedPods]), or their load
// balancers ([LostLoadBalancers]).
package services
