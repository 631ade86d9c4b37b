package io.rulemaker.common.process;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;

/** The functions of the C library that confine a process, for 64-bit Linux. */
interface LibC extends Library {
  long syscall(long number, Object... arguments) throws LastErrorException;

  int prctl(int option, Object... arguments) throws LastErrorException;

  int open(String path, int flags, Object... mode) throws LastErrorException;

  long write(int descriptor, byte[] data, long length) throws LastErrorException;

  int close(int descriptor);

  int getpid();

  int geteuid();

  int nice(int steps);

  int getrlimit(int resource, long[] softAndHard) throws LastErrorException;

  int setrlimit(int resource, long[] softAndHard) throws LastErrorException;

  int setgroups(long count, int[] groups) throws LastErrorException;

  int setresgid(int real, int effective, int saved) throws LastErrorException;

  int setresuid(int real, int effective, int saved) throws LastErrorException;

  int capget(int[] header, int[] sets) throws LastErrorException;

  int capset(int[] header, int[] sets) throws LastErrorException;

  int chown(String path, int user, int group) throws LastErrorException;

  int chdir(String path) throws LastErrorException;

  int setenv(String name, String value, int overwrite) throws LastErrorException;

  int execv(String program, String[] arguments) throws LastErrorException;
}
