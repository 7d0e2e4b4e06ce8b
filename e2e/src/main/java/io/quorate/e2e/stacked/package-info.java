/** A control plane that runs on the real nodes themselves, and so fails with them. */
package io.quorate.e2e.stacked;
