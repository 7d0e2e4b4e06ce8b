/** What is proven stopped, what would prove it, and the order of resources that rests on it. */
package io.quorate.core.proof;
