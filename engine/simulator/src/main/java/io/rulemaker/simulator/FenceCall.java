package io.rulemaker.simulator;

/**
 * An {@code off} or {@code reboot} command that has reached a fence device.
 *
 * @param fencer the service that runs the fence agent
 * @param target the name of the machine to fence
 * @param beganMs the virtual time at which the device received the command
 */
public record FenceCall(SimulatedService fencer, String target, long beganMs) {}
