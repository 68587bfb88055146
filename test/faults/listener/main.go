// A faulty chaincode server: its port is open, but it does not speak gRPC.
package main

import (
	"log"
	"net/http"
	"os"
)

func main() {
	log.Fatal(http.ListenAndServe(os.Getenv("CHAINCODE_SERVER_ADDRESS"), nil))
}
