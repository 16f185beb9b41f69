// What the plugins and the program say to each other. internal/cli/posts/plugin.go describes the fields.

export interface Found { text: string; extra: string; line: number }

export interface Request {
  root: string;
  path: string;
  name: string;
  markdown: string;
  blocks?: Found[];
  options: Record<string, string>;
  url: string;
  siteLang: string;
  cache: string;
}

export interface Shown { html: string; player: string }

export interface Response {
  blocks: Shown[];
  markdown: string;
  files: string[];
  records: string[];
  read: string[];
  warnings: string[];
  errors: string[];
  isFinal: boolean;
}
