// Command flow prints the results of each kind of control flow that leaves a function and resumes it.
package main

import "runtime"

func depth(n int) int {
	if n == 0 {
		runtime.GC()
		return 0
	}
	return depth(n-1) + n%3
}

func element(values []int, i int) (value int) {
	defer func() {
		if recover() != nil {
			value = -1
		}
	}()
	return values[i]
}

func main() {
	results := make(chan int)
	go func() {
		defer close(results)
		for i := range 6 {
			switch {
			case i == 1:
				continue
			case i%2 == 0:
				results <- depth(300 * i)
			default:
				results <- element([]int{5, 6, 7, 8}, i)
			}
		}
	}()
	for result := range results {
		print(result, " ")
	}
	_, _, line, _ := runtime.Caller(0)
	println("line", line)
}
