/** {@code kubectl quorate}: administrative commands that run with the user's own credentials, and in the chart's hook Jobs. */
package io.quorate.cli;
