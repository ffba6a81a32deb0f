// Package usage measures the CPU time, memory and disk writes of processes. It reads /proc, so on
// systems other than Linux it returns an error instead of a misleading 0.
package usage

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// clockTick is the unit of times in /proc (USER_HZ). It is 10 ms on every Linux architecture that
// Go supports.
const clockTick = 10 * time.Millisecond

// Usage is the resource usage of processes up to one point in time.
type Usage struct {
	CPU     time.Duration
	Memory  int64 // current resident set size, in bytes
	Written int64 // bytes written to storage, including pending writeback; -1 if unknown
}

// Sub returns the usage since an earlier sample. Memory is not cumulative, and keeps u's value.
func (u Usage) Sub(before Usage) Usage {
	u.CPU -= before.CPU
	if u.Written < 0 || before.Written < 0 {
		u.Written = -1
	} else {
		u.Written -= before.Written
	}
	return u
}

// Of returns the total usage of the given processes.
func Of(pids ...int) (Usage, error) { return sumProcesses(pids, false) }

// OfGroups returns the total usage of the given processes and of the process groups that they lead,
// if any. That covers a store that is started by a script and works in child processes. The CPU
// time of an exited child is included if a process of the group has waited for it.
func OfGroups(leaders ...int) (Usage, error) {
	sum, err := sumProcesses(leaders, true)
	if err != nil {
		return sum, err
	}
	names, err := filepath.Glob("/proc/[0-9]*/stat")
	for _, name := range names {
		text, _ := os.ReadFile(name) // empty if the process has just exited
		s, err := parseStat(string(text))
		if err != nil || !slices.Contains(leaders, s.group) || slices.Contains(leaders, s.pid) {
			continue
		}
		if u, err := readProcess(s.pid, true); err == nil {
			sum = sum.add(u)
		}
	}
	return sum, err
}

func sumProcesses(pids []int, waited bool) (sum Usage, err error) {
	for _, pid := range pids {
		u, err := readProcess(pid, waited)
		if err != nil {
			return Usage{}, fmt.Errorf("what process %d takes is not known: %w", pid, err)
		}
		sum = sum.add(u)
	}
	return sum, nil
}

func (u Usage) add(o Usage) Usage {
	u.CPU += o.CPU
	u.Memory += o.Memory
	if u.Written < 0 || o.Written < 0 {
		u.Written = -1
	} else {
		u.Written += o.Written
	}
	return u
}

func readProcess(pid int, waited bool) (u Usage, err error) {
	dir := fmt.Sprintf("/proc/%d/", pid)
	text, err := os.ReadFile(dir + "stat")
	if err != nil {
		return u, err
	}
	s, err := parseStat(string(text))
	if err != nil {
		return u, err
	}
	u = Usage{CPU: s.cpu, Memory: s.memory, Written: -1}
	if waited {
		u.CPU += s.childrenCPU
	}
	if io, err := os.ReadFile(dir + "io"); err == nil { // readable only by the process's owner
		u.Written = parseWritten(io)
	}
	return u, nil
}

// procStat holds the fields of /proc/PID/stat that this package uses.
type procStat struct {
	pid, group       int
	cpu, childrenCPU time.Duration // childrenCPU covers exited children that were waited for
	memory           int64
}

// parseStat parses /proc/PID/stat. The command name, in parentheses, may contain any character, so
// fields are counted from the last ")", which is followed by field 3.
func parseStat(line string) (s procStat, err error) {
	fields := strings.Fields(line[strings.LastIndexByte(line, ')')+1:])
	pid, _, _ := strings.Cut(line, " ")
	if len(fields) < 22 {
		return s, errors.New("/proc has another format")
	}
	var n [6]int64
	for i, field := range []int{5, 14, 15, 16, 17, 24} { // pgrp, utime, stime, cutime, cstime, rss
		if n[i], err = strconv.ParseInt(fields[field-3], 10, 64); err != nil {
			return s, err
		}
	}
	s = procStat{
		group: int(n[0]), cpu: time.Duration(n[1]+n[2]) * clockTick, childrenCPU: time.Duration(n[3]+n[4]) * clockTick,
		memory: n[5] * int64(os.Getpagesize()),
	}
	s.pid, err = strconv.Atoi(pid)
	return s, err
}

// parseWritten returns write_bytes from the content of /proc/PID/io, or -1.
func parseWritten(text []byte) int64 {
	for line := range bytes.Lines(text) {
		if value, ok := bytes.CutPrefix(line, []byte("write_bytes: ")); ok {
			if n, err := strconv.ParseInt(string(bytes.TrimSpace(value)), 10, 64); err == nil {
				return n
			}
		}
	}
	return -1
}
