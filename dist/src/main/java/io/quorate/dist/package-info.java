/** The entry point of the image and the archive, and the training run for their AOT cache. */
package io.quorate.dist;
