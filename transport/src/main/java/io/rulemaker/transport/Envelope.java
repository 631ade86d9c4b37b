package io.rulemaker.transport;

import io.rulemaker.controller.port.Message;

/**
 * A message with the metadata that accompanies it between processes.
 *
 * @param sender name of the sending node
 * @param number the sender's sequence number, which lets a receiver detect duplicates
 */
public record Envelope(String sender, long number, Message message) {}
