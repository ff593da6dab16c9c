// Checks a photo before it is sent. It shows a small picture, and the defects that an officer would find. This runs on
// the device and takes little work, and the person decides what to do. It says nothing about files that this browser
// cannot show. An old phone closes the page if several large pictures are open at once, so call this for one photo after
// the other.
(() => {
  const LONG_SIDE = 1000;
  const THUMBNAIL = 240;
  // in pixels: a smaller picture was not taken with a camera
  const SMALLEST_PHOTO = 300;
  // a pixel below this brightness (0 to 255) is dark. It is half that of paper in a dim room
  const DARK = 90;
  // At an edge, the share of the change from dark to light that is between two neighbouring pixels. For a sharp edge,
  // it is more than half.
  const SOFT = 0.3;
  const STEP = 60;
  const REACH = 4;
  const FEWEST_EDGES = 150;
  // a small picture is enough to find the outline of a document
  const SMALL = 100;
  const LEAST_PAPER = 0.12;
  const CUT = 0.2;
  // in milliseconds: a file that is not on the device itself may never arrive
  const LONGEST = 20000;

  const read = (file) => new Promise((done, fail) => {
    const reader = new FileReader();
    reader.addEventListener("load", () => done(reader.result));
    reader.addEventListener("error", fail);
    reader.readAsDataURL(file);
  });

  // opens a picture, and returns what `use` makes of it
  const opened = async (file, use) => {
    const image = new Image();
    try {
      const url = await read(file);
      await new Promise((done, fail) => {
        image.addEventListener("load", done);
        image.addEventListener("error", fail);
        image.src = url;
      });
      return use(image);
    } finally {
      // the browser would keep the whole picture until it cleans up
      image.removeAttribute("src");
    }
  };

  const drawn = (image, longSide) => {
    const scale = Math.min(1, longSide / Math.max(image.naturalWidth, image.naturalHeight));
    const canvas = document.createElement("canvas");
    canvas.width = Math.max(1, Math.round(image.naturalWidth * scale));
    canvas.height = Math.max(1, Math.round(image.naturalHeight * scale));
    const context = canvas.getContext("2d");
    context.imageSmoothingQuality = "high";
    context.fillStyle = "#fff";
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return canvas;
  };

  const greyOf = (canvas) => {
    const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
    const grey = new Uint8Array(canvas.width * canvas.height);
    for (let at = 0; at < grey.length; at += 1) grey[at] = (data[4 * at] * 77 + data[4 * at + 1] * 150 + data[4 * at + 2] * 29) >> 8;
    return grey;
  };

  const shadesOf = (grey) => {
    const shades = new Uint32Array(256);
    for (const shade of grey) shades[shade] += 1;
    return shades;
  };

  const isDark = (grey) => {
    const lighter = shadesOf(grey).slice(DARK).reduce((sum, count) => sum + count, 0);
    return lighter < grey.length / 10;
  };

  // returns this share for the sharpest tenth of the edges, along rows (`next` is 1) or columns (`next` is the width)
  const sharpness = (grey, width, height, next) => {
    const found = new Uint32Array(101);
    let count = 0;
    for (let y = REACH; y < height - REACH; y += 2) {
      for (let x = REACH; x < width - REACH; x += 1) {
        const at = y * width + x;
        const whole = Math.abs(grey[at + REACH * next] - grey[at - REACH * next]);
        if (whole < STEP) continue;
        let steepest = 0;
        for (let each = -REACH; each < REACH; each += 1) steepest = Math.max(steepest, Math.abs(grey[at + (each + 1) * next] - grey[at + each * next]));
        found[Math.min(100, Math.round((100 * steepest) / whole))] += 1;
        count += 1;
      }
    }
    if (count < FEWEST_EDGES) return 1;
    let better = 0;
    for (let part = 100; part >= 0; part -= 1) {
      better += found[part];
      if (better >= count / 10) return part / 100;
    }
    return 1;
  };

  // returns the shade that best separates dark from light (Otsu's method), if the picture has both
  const border = (shades, all) => {
    let sum = 0;
    for (let shade = 0; shade < 256; shade += 1) sum += shade * shades[shade];
    let [below, sumBelow, best, found] = [0, 0, 0, null];
    for (let shade = 0; shade < 255; shade += 1) {
      below += shades[shade];
      sumBelow += shade * shades[shade];
      if (below === 0 || below === all) continue;
      const apart = (sum - sumBelow) / (all - below) - sumBelow / below;
      const between = below * (all - below) * apart * apart;
      if (between > best) { best = between; found = apart < 60 ? null : shade; }
    }
    return found;
  };

  // returns the pixels of the largest light area in a small picture
  const largest = (grey, width, shade) => {
    const left = new Uint8Array(grey.length);
    for (let at = 0; at < grey.length; at += 1) left[at] = grey[at] > shade ? 1 : 0;
    let best = [];
    for (let from = 0; from < grey.length; from += 1) {
      if (!left[from]) continue;
      const patch = [from];
      left[from] = 0;
      for (let next = 0; next < patch.length; next += 1) {
        const at = patch[next];
        const beside = [at - width, at + width, ...(at % width ? [at - 1] : []), ...((at + 1) % width ? [at + 1] : [])];
        for (const each of beside) if (left[each]) { left[each] = 0; patch.push(each); }
      }
      if (patch.length > best.length) best = patch;
    }
    return best;
  };

  // Returns whether the photo cuts off a document. This is a light area on a darker background that reaches some edges
  // of the photo and not others. A document that fills the whole photo was scanned like this.
  const isCutOff = (canvas) => {
    const { width, height } = canvas;
    const grey = greyOf(canvas);
    const shade = border(shadesOf(grey), grey.length);
    if (shade === null) return false;
    const paper = largest(grey, width, shade);
    if (paper.length < grey.length * LEAST_PAPER) return false;
    const edges = [
      paper.filter((at) => at < width).length / width,
      paper.filter((at) => at >= width * (height - 1)).length / width,
      paper.filter((at) => at % width === 0).length / height,
      paper.filter((at) => (at + 1) % width === 0).length / height,
    ];
    return edges.some((part) => part > CUT) && edges.some((part) => part === 0);
  };

  const thumbnailOf = (image) => drawn(image, THUMBNAIL).toDataURL("image/jpeg", 0.8);

  const remarkOf = (image, isPortrait) => {
    const canvas = drawn(image, LONG_SIDE);
    const { width, height } = canvas;
    const grey = greyOf(canvas);
    if (Math.max(width, height) < SMALLEST_PHOTO) return "";
    if (isDark(grey)) return "dark";
    if (Math.min(sharpness(grey, width, height, 1), sharpness(grey, width, height, width)) < SOFT) return "blurred";
    return !isPortrait && isCutOff(drawn(image, SMALL)) ? "cut-off" : "";
  };

  // returns `otherwise` if this browser cannot show the file
  const within = (file, use, otherwise) => {
    if (!file.type.startsWith("image/")) return Promise.resolve(otherwise);
    const late = new Promise((done) => { setTimeout(done, LONGEST, otherwise); });
    return Promise.race([opened(file, use).catch(() => otherwise), late]);
  };

  const thumbnail = (file) => within(file, thumbnailOf, "");

  // `remark` is "", "dark", "blurred" or "cut-off"
  const look = (file, isPortrait) =>
    within(file, (image) => ({ thumbnail: thumbnailOf(image), remark: remarkOf(image, isPortrait) }), { thumbnail: "", remark: "" });

  // Shows the photos that have a remark, and asks whether to keep them. For people who continue without an answer, call
  // `keep()` of the result.
  const ask = (looks, words, place) => {
    const box = document.createElement("div");
    box.className = "oh-remark";
    box.setAttribute("role", "group");
    for (const { thumbnail, remark } of looks.filter((each) => each.remark)) {
      const picture = document.createElement("img");
      picture.className = "oh-thumbnail oh-thumbnail--large";
      picture.src = thumbnail;
      picture.alt = "";
      const notice = document.createElement("p");
      notice.className = "govuk-body";
      notice.setAttribute("role", "status");
      notice.textContent = words.remarks[remark];
      box.append(picture, notice);
    }
    const buttons = document.createElement("div");
    buttons.className = "oh-buttons";
    const button = (text, className) => {
      const made = document.createElement("button");
      made.type = "button";
      made.className = className;
      made.textContent = text;
      buttons.append(made);
      return made;
    };
    const again = button(words.again, "govuk-button");
    const keep = button(words.keep, "govuk-button govuk-button--secondary");
    box.append(buttons);
    place.after(box);
    again.focus();
    const answered = new Promise((done) => {
      again.addEventListener("click", () => { box.remove(); done(false); });
      keep.addEventListener("click", () => { box.remove(); done(true); });
    });
    return { answered, keep: () => keep.click() };
  };

  window.photos = { look, thumbnail, ask };
})();
