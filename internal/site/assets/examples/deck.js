// reveal.js handles the keyboard. The data-step of the current slide or fragment selects the lesson step.
import Reveal from "./reveal.js";

const deck = new Reveal({ hash: true, width: 1280, height: 720, center: false, margin: 0.06 });
await deck.initialize();
document.querySelector("aside.controls")?.setAttribute("role", "none"); // reveal.js would nest one ARIA landmark in another

async function go() {
  await customElements.whenDefined("informer-scope");
  const slide = deck.getCurrentSlide(), scope = slide.querySelector("informer-scope");
  for (const other of document.querySelectorAll("informer-scope")) if (other !== scope) other.stop();
  if (!scope) return;
  const shown = [...slide.querySelectorAll(".fragment.visible")].at(-1) ?? slide;
  scope.start().seek(Number(shown.dataset.step)).catch((e) => console.warn(e.message)); // seek waits until the lesson has loaded
}
for (const event of ["slidechanged", "fragmentshown", "fragmenthidden", "ready"]) deck.on(event, go);
go();
