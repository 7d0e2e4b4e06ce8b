/** Builds the control plane and other Go programs from pinned sources, caches them, and checks the prerequisites. */
package io.quorate.e2e.binaries;
