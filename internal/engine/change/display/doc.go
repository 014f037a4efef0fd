// Package display turns objects into what people may see in plans and warnings. It masks secrets,
// elides large values and lists differences.
package display
