/** Reads from the cluster with the user's credentials, and explains what goes wrong. */
package io.quorate.cli.access;
