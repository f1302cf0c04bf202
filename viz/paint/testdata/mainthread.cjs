// Restricts the processor time of a benchmark to the main thread of Node.js, on Linux. The other
// threads compile WebAssembly in the background, and a frame does not wait for them.
const { readFileSync } = require("fs");
const allThreads = process.cpuUsage;

process.cpuUsage = () => {
  allThreads(); // the kernel updates the counter of this thread
  const nanoseconds = parseInt(readFileSync("/proc/thread-self/schedstat", "latin1"));
  return { user: nanoseconds / 1000, system: 0 };
};
