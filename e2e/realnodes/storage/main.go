// The storage side of the tests on real nodes: the node plugin of a CSI driver, and a client that floods a CSI socket.
package main

import (
	"fmt"
	"os"
)

func main() {
	var err error
	switch {
	case len(os.Args) == 5 && os.Args[1] == "serve":
		err = serve(driver{name: os.Args[2], node: os.Args[3], disk: os.Args[4]})
	case len(os.Args) == 3 && os.Args[1] == "flood":
		flood(os.Args[2])
	default:
		err = fmt.Errorf("usage: storage serve DRIVER NODE DIRECTORY | storage flood SOCKET")
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
