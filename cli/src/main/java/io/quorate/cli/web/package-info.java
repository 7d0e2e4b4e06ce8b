/** The read-only page, and the server that shows it on loopback. */
package io.quorate.cli.web;
