"""Run one cease-fire as a Mesa model, pausing after a month to inspect its agents."""

from ceasefire import CeasefireModel

model = CeasefireModel(framework="multi-tier", reliability=0.41, seed=1)
model.run_for(30 * 24)  # hours
for kind, agents in model.agents_by_type.items():
    print(f"{kind.__name__}: {len(agents)}")
print("after a month:", model.outcomes()["ending"])

outcomes = model.run()
print(f"{outcomes['ending']} after {outcomes['days_survived']:.0f} days, {outcomes['cases']} cases")
