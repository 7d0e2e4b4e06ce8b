/** Storage for the real nodes that late writes can really corrupt. */
package io.quorate.e2e.storage;
