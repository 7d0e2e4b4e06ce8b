/** Formats the model for a terminal or a pipe. */
package io.quorate.cli.text;
