/**
 * The protocol between local clients and the node service: commands and replies as frames on a Unix
 * socket.
 */
package io.rulemaker.node.channel;
