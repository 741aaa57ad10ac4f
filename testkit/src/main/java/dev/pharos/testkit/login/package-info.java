/** An identity provider for tests and benchmarks. */
@NullMarked
package dev.pharos.testkit.login;

import org.jspecify.annotations.NullMarked;
