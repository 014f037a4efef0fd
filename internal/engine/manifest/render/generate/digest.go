package generate

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
)

// digest returns a digest of a value. The order of maps does not matter.
func digest(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		text = fmt.Appendf(nil, "%v", value)
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:10])
}
