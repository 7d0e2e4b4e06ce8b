/** Ceph RBD and NFS for the virtual machine's kernel clients, and for the real nodes that take over from it. */
package io.quorate.e2e.networkstorage;
