package text

import (
	"fmt"
	"strings"
)

// Plural returns the plural of a regular noun, or of a kind such as Ingress or NetworkPolicy.
func Plural(noun string) string {
	switch {
	case strings.HasSuffix(noun, "s"):
		return noun + "es"
	case strings.HasSuffix(noun, "cy"):
		return strings.TrimSuffix(noun, "y") + "ies"
	}
	return noun + "s"
}

// Count returns a number with its noun: "1 pod", "3 pods".
func Count[N int | int32](number N, noun string) string {
	return Phrase(number, noun, Plural(noun))
}

// Phrase returns a number with the words that agree with it: "1 pod exists", "3 pods exist".
func Phrase[N int | int32](number N, singular, plural string) string {
	if number == 1 {
		return "1 " + singular
	}
	return fmt.Sprintf("%d %s", number, plural)
}
