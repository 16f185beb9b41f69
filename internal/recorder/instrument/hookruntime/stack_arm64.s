#include "go_asm.h"
#include "textflag.h"

// A frame pointer points to the caller's frame pointer, which the return address follows.
TEXT ·returnAddresses(SB), NOSPLIT|NOFRAME, $0-8
	MOVD stack+0(FP), R0
	MOVD $const_callStackDepth, R1
	MOVD 0(g), R2 // g.stack.lo
	MOVD 8(g), R3 // g.stack.hi
	SUB  $16, R3
	MOVD R29, R4
next:
	CMP  R2, R4
	BLO  done
	CMP  R3, R4
	BHI  done
	MOVD 8(R4), R5
	MOVD R5, (R0)
	MOVD (R4), R4
	ADD  $8, R0
	SUB  $1, R1
	CBNZ R1, next
done:
	RET
