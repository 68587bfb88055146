// Submits transactions with fabric-sdk-go, from the bundle in the working directory.
// Arguments: discovery CHANNEL CHAINCODE ACCOUNT... Its gateway package always uses service discovery.
package main

import (
	"encoding/json"
	"fmt"
	"os"

	"github.com/hyperledger/fabric-sdk-go/pkg/core/config"
	"github.com/hyperledger/fabric-sdk-go/pkg/gateway"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	read := func(path string) string { return string(must(os.ReadFile(path))) }
	var profile struct {
		Client        struct{ Organization string }
		Organizations map[string]struct{ Mspid string }
	}
	must(0, json.Unmarshal([]byte(read("connection.json")), &profile))
	mspID := profile.Organizations[profile.Client.Organization].Mspid
	wallet := gateway.NewInMemoryWallet()
	must(0, wallet.Put("user", gateway.NewX509Identity(mspID, read("msp/signcerts/cert.pem"), read("msp/keystore/key.pem"))))
	client := must(gateway.Connect(gateway.WithConfig(config.FromFile("connection.json")), gateway.WithIdentity(wallet, "user")))
	contract := must(client.GetNetwork(os.Args[2])).GetContract(os.Args[3])
	for _, account := range os.Args[4:] {
		must(contract.SubmitTransaction("init", account, "1"))
		fmt.Println("committed")
	}
}
