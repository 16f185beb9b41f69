package app

// These functions return the HTML element of the same name. Use [Elem] for any other.

func A() *Element        { return Elem("a") }
func Aside() *Element    { return Elem("aside") }
func B() *Element        { return Elem("b") }
func Br() *Element       { return Elem("br") }
func Button() *Element   { return Elem("button") }
func Caption() *Element  { return Elem("caption") }
func Code() *Element     { return Elem("code") }
func DataList() *Element { return Elem("datalist") }
func Dd() *Element       { return Elem("dd") }
func Details() *Element  { return Elem("details") }
func Dialog() *Element   { return Elem("dialog") }
func Div() *Element      { return Elem("div") }
func Dl() *Element       { return Elem("dl") }
func Dt() *Element       { return Elem("dt") }
func Em() *Element       { return Elem("em") }
func Figure() *Element   { return Elem("figure") }
func H1() *Element       { return Elem("h1") }
func H2() *Element       { return Elem("h2") }
func H3() *Element       { return Elem("h3") }
func Header() *Element   { return Elem("header") }
func I() *Element        { return Elem("i") }
func Img() *Element      { return Elem("img") }
func Input() *Element    { return Elem("input") }
func Kbd() *Element      { return Elem("kbd") }
func Label() *Element    { return Elem("label") }
func Li() *Element       { return Elem("li") }
func Main() *Element     { return Elem("main") }
func Nav() *Element      { return Elem("nav") }
func Ol() *Element       { return Elem("ol") }
func Option() *Element   { return Elem("option") }
func P() *Element        { return Elem("p") }
func Pre() *Element      { return Elem("pre") }
func Section() *Element  { return Elem("section") }
func Select() *Element   { return Elem("select") }
func Small() *Element    { return Elem("small") }
func Span() *Element     { return Elem("span") }
func Summary() *Element  { return Elem("summary") }
func Table() *Element    { return Elem("table") }
func TBody() *Element    { return Elem("tbody") }
func Td() *Element       { return Elem("td") }
func Textarea() *Element { return Elem("textarea") }
func Th() *Element       { return Elem("th") }
func THead() *Element    { return Elem("thead") }
func Tr() *Element       { return Elem("tr") }
func Ul() *Element       { return Elem("ul") }
func Wbr() *Element      { return Elem("wbr") }

// These methods set the attribute of the same name. Use [Element.Attr] for any other.

func (e *Element) Accept(v string) *Element      { return e.Attr("accept", v) }
func (e *Element) Alt(v string) *Element         { return e.Attr("alt", v) }
func (e *Element) ColSpan(v int) *Element        { return e.Attr("colspan", v) }
func (e *Element) Disabled(v bool) *Element      { return e.Attr("disabled", v) }
func (e *Element) For(v string) *Element         { return e.Attr("for", v) }
func (e *Element) Hidden(v bool) *Element        { return e.Attr("hidden", v) }
func (e *Element) Href(v string) *Element        { return e.Attr("href", v) }
func (e *Element) ID(v string) *Element          { return e.Attr("id", v) }
func (e *Element) Label(v string) *Element       { return e.Attr("label", v) }
func (e *Element) Lang(v string) *Element        { return e.Attr("lang", v) }
func (e *Element) List(v string) *Element        { return e.Attr("list", v) }
func (e *Element) Max(v any) *Element            { return e.Attr("max", v) }
func (e *Element) Min(v any) *Element            { return e.Attr("min", v) }
func (e *Element) Name(v string) *Element        { return e.Attr("name", v) }
func (e *Element) Open(v bool) *Element          { return e.Attr("open", v) }
func (e *Element) Placeholder(v string) *Element { return e.Attr("placeholder", v) }
func (e *Element) ReadOnly(v bool) *Element      { return e.Attr("readonly", v) }
func (e *Element) Rel(v string) *Element         { return e.Attr("rel", v) }
func (e *Element) Role(v string) *Element        { return e.Attr("role", v) }
func (e *Element) Rows(v int) *Element           { return e.Attr("rows", v) }
func (e *Element) Scope(v string) *Element       { return e.Attr("scope", v) }
func (e *Element) Selected(v bool) *Element      { return e.Attr("selected", v) }
func (e *Element) Spellcheck(v bool) *Element    { return e.Attr("spellcheck", v) }
func (e *Element) Src(v string) *Element         { return e.Attr("src", v) }
func (e *Element) Step(v any) *Element           { return e.Attr("step", v) }
func (e *Element) TabIndex(v int) *Element       { return e.Attr("tabindex", v) }
func (e *Element) Target(v string) *Element      { return e.Attr("target", v) }
func (e *Element) Title(v string) *Element       { return e.Attr("title", v) }
func (e *Element) Type(v string) *Element        { return e.Attr("type", v) }
func (e *Element) Value(v any) *Element          { return e.Attr("value", v) }

// Aria sets the attribute aria-NAME.
func (e *Element) Aria(name string, v any) *Element { return e.Attr("aria-"+name, v) }

// DataSet sets the attribute data-NAME.
func (e *Element) DataSet(name string, v any) *Element { return e.Attr("data-"+name, v) }

// These methods set the handler of the event of the same name. Use [Element.On] for any other.

func (e *Element) OnChange(h Handler) *Element  { return e.On("change", h) }
func (e *Element) OnClick(h Handler) *Element   { return e.On("click", h) }
func (e *Element) OnInput(h Handler) *Element   { return e.On("input", h) }
func (e *Element) OnKeyDown(h Handler) *Element { return e.On("keydown", h) }
