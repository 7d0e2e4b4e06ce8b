/**
 * Stores the operator's durable state in ConfigMaps: one record per group, one per owner node and one for the cluster.
 * Every update is conditional on the resourceVersion. Group and node records are parsed strictly, because safety decisions
 * rest on them.
 */
package io.quorate.record;
