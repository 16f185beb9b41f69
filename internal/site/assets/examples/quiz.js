// The first answer to each question counts. The lesson id and `gate` identify a question.
const first = new Map(), rows = document.querySelector("tbody");

for (const scope of document.querySelectorAll("informer-scope")) {
  scope.addEventListener("predict", ({ detail: answer }) => {
    const lesson = scope.getAttribute("scenario"), name = lesson + "/" + answer.gate;
    if (first.has(name)) return;
    first.set(name, answer.correct);
    const row = rows.insertRow();
    for (const text of [lesson, answer.gate, answer.correct ? "correct" : "incorrect"]) row.insertCell().textContent = text;
    const right = [...first.values()].filter(Boolean).length;
    document.querySelector("#score").textContent = right + " of " + first.size + " correct on the first try.";
  });
}
