package model

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/lockstepdb/lockstep/kv"
)

// Text formats a command, a result or a part of one for a failure message. It shows every field
// that is not zero, also of an invalid command, and abbreviates long lists and values.
func Text(v any) string { return text(reflect.ValueOf(v)) }

// differs describes a difference between a node and the model.
func differs(what string, got, want any) string {
	return fmt.Sprintf("%s is %s; by the log it is %s", what, Text(got), Text(want))
}

// constantNames has the names of the constants of each enumeration, by value.
var constantNames = map[reflect.Type]string{
	reflect.TypeFor[kv.CommandKind](): "0 Put Delete OpenSession CloseSession Transaction Compact Upgrade SetLimits " +
		"GrantLease KeepAlive RevokeLease SetMemory",
	reflect.TypeFor[kv.Condition]():     "Always MustNotExist MustExist RevisionEquals",
	reflect.TypeFor[kv.OpKind]():        "0 Put Delete Range Txn",
	reflect.TypeFor[kv.CompareTarget](): "Version CreateRevision ModRevision Value Lease",
	reflect.TypeFor[kv.Relation]():      "Equal Greater Less NotEqual",
	reflect.TypeFor[kv.Status](): "OK ConditionFailed SessionExpired SequenceAcknowledged SequenceOutOfWindow " +
		"SequenceReused Invalid NeedsUpgrade RequestKeyReused RequestKeysFull Compacted FutureRevision " +
		"LeaseNotFound LeaseExists LeasesFull KeyNotFound",
}

// Text shows at most so many bytes of a key or value, and so many elements of a list.
const (
	textBytesMax    = 24
	textElementsMax = 12
)

func text(v reflect.Value) string {
	var parts []string
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			return "nothing"
		}
		return text(v.Elem())
	case reflect.Struct:
		for field, value := range v.Fields() {
			_, isCompare := v.Interface().(kv.Compare)
			if !value.IsZero() || isCompare && constantNames[field.Type] != "" {
				parts = append(parts, field.Name+":"+text(value))
			}
		}
		return "{" + strings.Join(parts, " ") + "}"
	case reflect.Slice:
		b, isBytes := v.Interface().([]byte)
		switch {
		case len(b) > textBytesMax:
			return fmt.Sprintf("%q... (%d bytes)", b[:textBytesMax], len(b))
		case isBytes:
			return fmt.Sprintf("%q", b)
		}
		for i := range min(v.Len(), textElementsMax) {
			parts = append(parts, text(v.Index(i)))
		}
		if v.Len() > textElementsMax {
			parts = append(parts, fmt.Sprintf("and %d more", v.Len()-textElementsMax))
		}
		return "[" + strings.Join(parts, " ") + "]"
	case reflect.Uint8:
		if names := strings.Fields(constantNames[v.Type()]); v.Uint() < uint64(len(names)) {
			return names[v.Uint()]
		}
	}
	return fmt.Sprint(v)
}
