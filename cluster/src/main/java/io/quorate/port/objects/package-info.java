/**
 * Stateless functions that interpret or trim Kubernetes objects, such as pod templates, volumes and managed fields.
 */
package io.quorate.port.objects;
