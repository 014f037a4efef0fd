// Command operator is a small operator for the end-to-end tests. It serves the admission and conversion
// webhooks of the kind Database, and gives each Database two Secrets, a PVC and a finalizer.
package main

import (
	"flag"
	"log"
	"net/http"
	"time"
)

func main() {
	group := flag.String("group", "", "the API group of the kind Database")
	version := flag.String("version", "", "the version that the operator reports; \"broken\" crashes")
	flag.Parse()
	if *version == "broken" {
		log.Fatal("this version cannot start")
	}
	api, err := inCluster()
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		for range time.Tick(500 * time.Millisecond) {
			if err := (operator{api, *group, *version}).reconcileAll(); err != nil {
				log.Print(err)
			}
		}
	}()
	server := &http.Server{Addr: ":8443", Handler: webhooks(*version), ReadHeaderTimeout: time.Minute}
	log.Fatal(server.ListenAndServeTLS("/tls/tls.crt", "/tls/tls.key"))
}
