/**
 * The operator's settings: immutable records, read once at startup from the environment variables {@code QUORATE_*}. An invalid value stops
 * the process with one line that names the variable, the value and the remedy.
 */
package io.quorate.config;
