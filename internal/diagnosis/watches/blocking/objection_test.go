package blocking

import "testing"

func TestADependentSaysWhyItsOwnerWaits(t *testing.T) {
	const suspended = `"spec":{"suspend":true},`
	const managed = `"managedFields":[{"manager":"queue","fieldsV1":{"f:status":{}}}],`
	pool := object(t, widgets+" Pool big", "", conditionSaying("Active", "Closed", "closed for repairs"))
	for _, owner := range []Object{
		object(t, "batch/v1 Job o", "", suspended),
		object(t, widgets+" Widget o", "", suspended),
		object(t, widgets+" Widget o", "", condition("Ready", "False")),
		object(t, "v1 Pod o", "", `"spec":{"schedulingGates":[{"name":"example.com/queue"}]},`+pending),
	} {
		for _, status := range []string{
			conditionSaying("Seated", "NoSeat", "Pool big is shut"),
			conditionSaying("Admitted", "NoSeat", "Pool big is shut"),
			`"status":{"phase":"Queued","message":"Pool big is shut"},`,
			`"spec":{"poolRef":{"name":"big"}},` + conditionSaying("Seated", "NoSeat", "it is shut"),
		} {
			ticket := object(t, widgets+" Ticket t "+owner.Ref.Kind+"/o", managed, status)
			says(t, "is shut|closed for repairs", owner, ticket, pool)
			says(t, "is shut|closed for repairs|!does not say why", ticket, owner, pool)
		}
	}
	ticket := object(t, widgets+" Ticket t Widget/o", "", conditionSaying("Seated", "NoSeat", "Pool big is shut"))
	says(t, "o is ready", object(t, widgets+" Widget o", "", ready), ticket, pool)
	says(t, "does not say why", object(t, widgets+" Ticket t", managed, condition("Seated", "False")))
}

func TestTheOverviewQuotesADependent(t *testing.T) {
	for _, owner := range []Object{
		object(t, "batch/v1 Job o", "", `"spec":{"suspend":true},`+condition("Suspended", "True")),
		object(t, widgets+" Widget o", "", condition("Ready", "False")),
		object(t, "v1 Pod o", "", `"spec":{"schedulingGates":[{"name":"example.com/queue"}]},`+pending),
	} {
		ticket := object(t, widgets+" Ticket t "+owner.Ref.Kind+"/o", "", conditionSaying("Seated", "NoSeat", "the pool is shut"))
		expectParts(t, textOf(snapshotOf(owner, ticket).Overview("", proceed).Lines("en", false)), "the pool is shut")
	}
}
