/**
 * Strict JSON reading and writing with Jackson, shared by the operator and the agent. Duplicate keys, trailing text and
 * values of the wrong type are errors. So are unknown keys, unless a type opts out, because a rewrite would drop them.
 */
package io.quorate.json;
