/**
 * Runs decisions and analyses in confined child processes with limits on time and memory, so that
 * no computation can harm the node service.
 */
package io.rulemaker.node.worker;
