/** Random changes of a node with each store, compared with a plain model. */
@NullMarked
package dev.pharos.testkit.model;

import org.jspecify.annotations.NullMarked;
