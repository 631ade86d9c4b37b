/**
 * Mutation tests of the member protocol. Removes one safeguard at a time from a copy of the code,
 * and checks that a simulation or a scripted test fails.
 */
package io.rulemaker.harness.mutation;
