// Makes a benchmark measure real time instead of processor time. Use it only on a quiet machine.
process.cpuUsage = () => ({ user: performance.now() * 1000, system: 0 });
