package io.rulemaker.fencing.sbd;

import java.util.Map;

/**
 * The header and allocated slots of a shared disk.
 *
 * @param path the device path on this host
 * @param uuid identifies the disk on all hosts
 * @param watchdogSeconds the timeout that the daemon sets on its watchdog
 * @param msgwaitSeconds the time after which a poison pill counts as delivered
 * @param slots the slot numbers by name
 */
record SbdDisk(
    String path,
    String uuid,
    int watchdogSeconds,
    int msgwaitSeconds,
    Map<String, Integer> slots) {}
