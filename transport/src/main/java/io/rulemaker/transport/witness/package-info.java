/**
 * The witness, which breaks the tie between an even number of members: the server, and a member's
 * connection to it.
 */
package io.rulemaker.transport.witness;
