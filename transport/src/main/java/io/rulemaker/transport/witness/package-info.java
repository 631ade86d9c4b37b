/**
 * The witness, which provides a third vote to two-member clusters: the server, and a member's
 * connection to it.
 */
package io.rulemaker.transport.witness;
