package apply

import (
	"context"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/restore"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhenAnErrorAnnouncesAReplacement(t *testing.T) {
	for name, c := range map[string]struct {
		policy         component.NotReadyPolicy
		isCreate, want bool
	}{
		"a create fails":      {component.NotReadyIsError, true, true},
		"a create only warns": {component.NotReadyIsWarning, true, false},
		"an update fails":     {component.NotReadyIsError, false, false},
	} {
		r := offlineRunner(updateOf())
		r.plan.Preview.Component.OnNotReady = c.policy
		if c.isCreate {
			r.plan.Preview.Baseline.Prior = nil
		}
		if err := r.rollBackOrAdvise(t.Context(), &fault.NotReadyError{}); strings.Contains(err.Error(), "terraform untaint") != c.want {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestWhenAWarningSaysThatTheInstallationIsNotOver(t *testing.T) {
	for name, c := range map[string]struct {
		policy                     component.NotReadyPolicy
		isChart, isInstalled, want bool
	}{
		"a chart has never been ready": {component.NotReadyIsWarning, true, false, true},
		"its upgrade is not ready":     {component.NotReadyIsWarning, true, true, false},
		"the apply fails":              {component.NotReadyIsError, true, false, false},
		"the source is no chart":       {component.NotReadyIsWarning, false, false, false},
	} {
		r := offlineRunner(updateOf())
		r.plan.Preview.Component.OnNotReady = c.policy
		r.ledger.Record().Chart = c.isChart
		r.ledger.Record().Installed = c.isInstalled
		err := r.rollBackOrAdvise(t.Context(), &fault.NotReadyError{})
		if strings.Contains(err.Error(), "The installation is not over") != c.want {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestWhenTheLastSaveIsSentOnceMore(t *testing.T) {
	for name, c := range map[string]struct {
		err, interruption error
		want              bool
	}{
		"Ctrl-C has cut it off":           {context.Canceled, context.Canceled, true},
		"Ctrl-C has come after it":        {nil, context.Canceled, false},
		"a webhook has denied it":         {testinput.ErrDenied, nil, false},
		"another run has taken the Lease": {context.Canceled, fault.ErrLostLease, false},
	} {
		if got := isCutOff(testinput.Context(t, c.interruption), c.err); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenAFailedApplyDeletesItsBackup(t *testing.T) {
	for name, c := range map[string]struct {
		rolledBack *restore.Outcome
		saveErr    error
		want       bool
	}{
		"the rollback is finished and recorded": {&restore.Outcome{}, nil, true},
		"its record could not be saved":         {&restore.Outcome{}, testinput.ErrUnreachable, false},
		"there was no rollback":                 {nil, nil, false},
	} {
		r := runner{rolledBack: c.rolledBack}
		if got := r.isBackupSpent(c.saveErr); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichFailedSavesNeedNoErrorOfTheirOwn(t *testing.T) {
	for name, c := range map[string]struct {
		failure, saveErr error
		want             bool
	}{
		"the login has expired during the apply": {testinput.ErrLoggedOut, testinput.ErrLoggedOut, true},
		"it has expired only after its failure":  {testinput.ErrDenied, testinput.ErrLoggedOut, false},
		"the record has a problem of its own":    {testinput.ErrLoggedOut, testinput.ErrConflict, false},
	} {
		if got := repeatsFailure(c.saveErr, c.failure); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
