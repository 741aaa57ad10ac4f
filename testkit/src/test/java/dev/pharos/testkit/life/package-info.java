/**
 * The model test of an operator's life. An {@code Event} damages a {@code Site}, the {@code
 * Operator} follows the printed remedies, and {@code Health} and the {@code Ledger} judge the
 * result.
 */
package dev.pharos.testkit.life;
