/**
 * Implements the API interfaces with the fabric8 client. Every read is a request to the API server.
 */
package io.quorate.port.client;
