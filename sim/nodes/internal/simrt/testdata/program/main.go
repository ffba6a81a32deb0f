// Command program uses what the patches make repeatable, and prints what it observes. Its arguments
// are a scenario and a seed.
package main

import (
	"context"
	cryptorand "crypto/rand"
	"crypto/sha256"
	"fmt"
	"hash/maphash"
	"iter"
	"maps"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unique"
	"weak"

	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

var scenarios = map[string]func(){
	"mixed": mixed, "freeze": freeze, "deadlock": deadlock, "livelock": livelock, "input": input, "race": race,
	"spin": spin, "livelockOnChannel": livelockOnChannel, "steps": steps, "delays": delays,
	"defragment": defragment,
}

var (
	fromInit = fmt.Sprint(rand.Int(), cryptorand.Text(), runtime.GOMAXPROCS(0), runtime.NumCPU())
	initMap  = maps.Collect(slices.All(make([]int, 100)))
	shared   sync.RWMutex // all processes use it, and so does main after the run
	afterRun atomic.Bool
)

func main() {
	seed, err := strconv.ParseUint(os.Args[2], 10, 64)
	must(err == nil, "the seed is a number")
	options := simrt.Options{Seed: seed, SwitchOneIn: 3, SleepOneIn: 50, SleepMax: time.Millisecond}
	options.StepTime, _ = time.ParseDuration(os.Getenv("STEP_TIME"))
	if os.Getenv("DELAYS") != "" {
		options.DelayOneIn, options.Delay = 5, func() { time.Sleep(rand.N(time.Microsecond)) }
	}
	result := simrt.Run(options, scenarios[os.Args[1]])
	afterRun.Store(true)
	shared.Lock()
	time.Sleep(5 * time.Millisecond)
	must(result.Foreign == 0, "nothing outside the run wakes a goroutine")
	fmt.Printf("%+v\n", result)
}

func must(ok bool, claim string) {
	if !ok {
		panic("not true: " + claim)
	}
}

type object struct {
	id      int
	garbage []byte
}

func mixed() {
	file, err := os.CreateTemp("", "")
	must(err == nil, "a file can be created")
	defer os.Remove(file.Name())
	digest := sha256.New()
	var mu sync.Mutex
	observe := func(values ...any) {
		fmt.Fprintln(file, values...)
		mu.Lock()
		defer mu.Unlock()
		fmt.Fprintln(digest, time.Now(), values)
	}
	observe(fromInit, slices.Collect(maps.Keys(initMap)))
	pool := sync.Pool{New: func() any { return &object{id: rand.Int()} }}
	messages, once := make(chan int), sync.OnceFunc(func() { observe("once") })
	var group sync.WaitGroup
	for worker := range 8 {
		group.Go(func() {
			for round := range 50 {
				once()
				ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
				context.AfterFunc(ctx, func() { observe("cancelled", worker) })
				select {
				case messages <- worker:
				case from := <-messages:
					observe(worker, from)
				case <-time.After(time.Millisecond):
				case <-time.After(time.Millisecond):
					observe("timer")
				case <-ctx.Done():
				}
				cancel()

				pooled := pool.Get().(*object)
				observe(pooled.id, cryptorand.Text(), pointerKeys(), unique.Make(round).Value())
				pool.Put(pooled)

				dead := &object{}
				pointer := weak.Make(dead)
				runtime.AddCleanup(&object{}, func(int) { observe("cleanup") }, 0)
				next, stop := iter.Pull(func(yield func(int) bool) {
					for yield(rand.Int()) {
						time.Sleep(time.Microsecond)
					}
				})
				observe(next())
				observe(next())
				stop()
				observe(pointer.Value() == nil)
			}
			observe(statistics()...)
		})
	}
	group.Wait()
	mu.Lock()
	defer mu.Unlock()
	fmt.Printf("%x\n", digest.Sum(nil))
}

// pointerKeys returns the order of iteration of maps whose keys contain pointers.
func pointerKeys() (order []int) {
	type pair struct {
		o *object
		n int
	}
	direct, boxed, paired := map[*object]int{}, map[any]int{}, map[pair]int{}
	var concurrent sync.Map
	var objects []*object
	for i := range 40 {
		o := &object{id: i, garbage: make([]byte, 4096)}
		objects = append(objects, o)
		direct[o], boxed[o], paired[pair{o, i}] = i, i, i
		concurrent.Store(o, i)
	}
	for i, o := range objects {
		must(direct[o] == i && boxed[o] == i && paired[pair{o, i}] == i, "maps find their keys")
	}
	delete(direct, objects[0])
	must(len(direct) == len(objects)-1, "maps delete their keys")
	order = slices.AppendSeq(order, maps.Values(direct))
	order = slices.AppendSeq(order, maps.Values(boxed))
	order = slices.AppendSeq(order, maps.Values(paired))
	for _, i := range concurrent.Range {
		order = append(order, i.(int))
	}
	return append(order, int(maphash.Comparable(maphash.MakeSeed(), objects[0])))
}

// statistics reads what Prometheus's Go collector reads.
func statistics() []any {
	runtime.GC()
	debug.FreeOSMemory()
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	var collections debug.GCStats
	debug.ReadGCStats(&collections)
	threads, _ := runtime.ThreadCreateProfile(nil)
	samples := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}, {Name: "/sched/latencies:seconds"}}
	metrics.Read(samples)
	return []any{
		memory, collections, threads, runtime.NumGoroutine(),
		samples[0].Value.Uint64(), samples[1].Value.Float64Histogram().Counts,
	}
}

func freeze() {
	const process = simrt.Process(4096)
	var ticks, fired atomic.Int64
	simrt.Enter(process)
	for range 4 {
		go tick(&ticks)
	}
	time.AfterFunc(time.Second, func() { fired.Store(int64(simrt.Current())) })
	simrt.Enter(0)
	must(simrt.Goroutines(process) == 4 && simrt.Goroutines(-1) == 5, "goroutines inherit the process")
	for range 200 {
		time.Sleep(time.Millisecond)
		runtime.Gosched()
		simrt.Freeze(process, true)
		before := ticks.Load()
		shared.Lock()
		time.Sleep(time.Second)
		shared.Unlock()
		must(ticks.Load() == before, "a frozen process does not run")
		simrt.Freeze(process, false)
	}
	must(ticks.Load() > 100 && fired.Load() == int64(process), "a process and its timers continue")
	must(strings.Contains(simrt.Stacks(process), "main.tick"), "Stacks shows the process")
	must(!strings.Contains(simrt.Stacks(0), "main.tick"), "Stacks shows no other process")
	fmt.Print(simrt.Stacks(-1))
	time.Sleep(time.Millisecond)
}

func tick(ticks *atomic.Int64) {
	var mu sync.Mutex
	for range time.Tick(time.Millisecond) {
		must(!afterRun.Load(), "no goroutine runs after the run")
		ticks.Add(1)
		shared.RLock()
		mu.Lock()
		runtime.Gosched()
		mu.Unlock()
		shared.RUnlock()
	}
}

func deadlock() { <-make(chan int) }

// spin polls under a mutex until a sleeping goroutine has woken.
func spin() {
	var woken atomic.Bool
	time.AfterFunc(time.Millisecond, func() { woken.Store(true) })
	var outer, inner sync.Mutex
	for outer.Lock(); !woken.Load(); inner.Unlock() {
		inner.Lock()
	}
	fmt.Println("the spinning has ended")
}

// steps holds a mutex, so only the time of its own steps can make the timer fire.
func steps() {
	shared.Lock()
	defer shared.Unlock()
	var fired atomic.Bool
	began := time.Now()
	time.AfterFunc(time.Millisecond, func() { fired.Store(true) })
	for range 2000 {
		close(make(chan int))
	}
	fmt.Println("took", time.Since(began), "fired", fired.Load())
}

// delays counts the updates that are lost between a load and a store.
func delays() {
	const goroutines, updates = 2, 100
	var counter atomic.Int64
	var group sync.WaitGroup
	for range goroutines {
		group.Go(func() {
			for range updates {
				counter.Store(counter.Load() + 1)
			}
		})
	}
	group.Wait()
	fmt.Println("lost", goroutines*updates-counter.Load(), "updates")
}

func livelockOnChannel() {
	closed := make(chan int)
	for close(closed); ; {
		<-closed
	}
}

func livelock() {
	go func() {
		for {
			runtime.Gosched()
		}
	}()
	time.Sleep(time.Second)
}

func input() {
	reader, _, err := os.Pipe()
	must(err == nil, "a pipe can be created")
	reader.Read(make([]byte, 1))
}

func race() {
	n := 0
	go func() { n++ }()
	time.Sleep(time.Second)
	n++
}
