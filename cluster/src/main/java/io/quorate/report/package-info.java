/**
 * Publishes the results of planning as status, Kubernetes events and metrics.
 */
package io.quorate.report;
