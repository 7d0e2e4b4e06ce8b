/**
 * The operator's informers, and the rules that turn their events into reconciliations. {@link
 * io.quorate.watch.EventSources} starts the informers, and {@link io.quorate.watch.Triggers} decides which groups each event
 * concerns.
 */
package io.quorate.watch;
