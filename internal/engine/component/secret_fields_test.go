package component

import (
	"encoding/json"
	"testing"
)

func TestSecretFields(t *testing.T) {
	var secrets SecretFields
	secrets.Add("/password")
	secrets.AddWriteOnly("/token")
	for pointer, want := range map[string]struct{ secret, writeOnly bool }{"/password": {true, false}, "/token": {true, true}, "/user": {}} {
		if secrets.Has(pointer) != want.secret || secrets.IsWriteOnly(pointer) != want.writeOnly {
			t.Errorf("%s: want %+v", pointer, want)
		}
	}
	if text, err := json.Marshal(secrets); err != nil || string(text) != `{"/password":false,"/token":true}` {
		t.Errorf("the JSON form is %s: %v", text, err)
	}
}
