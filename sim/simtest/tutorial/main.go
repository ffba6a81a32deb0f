// Command tutorial prints the next invoice number. Its arguments are the nodes' gRPC addresses.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/portable"
)

func main() {
	c, err := client.New(client.Config{Addresses: os.Args[1:]})
	if err != nil {
		log.Fatal(err)
	}
	defer c.Close()
	n, err := nextFenced(context.Background(), portable.New(c))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("invoice", n)
}
